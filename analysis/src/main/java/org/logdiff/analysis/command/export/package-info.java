/** Takes records out of a replica that may be damaged: export and salvage. */
package org.logdiff.analysis.command.export;
