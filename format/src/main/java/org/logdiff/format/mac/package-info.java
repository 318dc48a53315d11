/** The files that macOS adds to a copy. */
package org.logdiff.format.mac;
