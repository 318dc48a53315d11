/** Where a broker's bytes are, why they are still there, and what frees them. */
package org.logdiff.analysis.command.usage;
