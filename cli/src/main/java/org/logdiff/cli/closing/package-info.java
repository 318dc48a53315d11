/**
 * The closing document and page of a repair. Both follow from the files in the repair's folder, so
 * {@code logdiff-repair} writes them, and {@code verify-evidence} can make them again.
 */
package org.logdiff.cli.closing;
