/** The state that belongs to one run, and that no other run in the same JVM sees. */
package org.logdiff.format.view;
