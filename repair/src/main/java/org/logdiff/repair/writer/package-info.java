/** The only code that writes records to a cluster. */
package org.logdiff.repair.writer;
