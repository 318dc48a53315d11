/** The space that a broker preallocates in its indexes. */
package org.logdiff.format.preallocation;
