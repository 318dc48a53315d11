/** Puts files on the disk so that they survive a crash. The state file and the program use it. */
package org.logdiff.live.file;
