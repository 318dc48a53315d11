/** What the internal topics say of a partition, in the form in which a comparison asks for it. */
package org.logdiff.analysis.diagnosis.compare.cluster;
