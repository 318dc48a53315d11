/** What people want to see beside the items of an inspection: outcomes and summaries. */
package org.logdiff.analysis.inspect.browse;
