/** The command {@code produce}, which chooses the exported records that a log lacks. */
package org.logdiff.repair.produce;
