/** Leads one partition from scan to evidence, diagnosis and findings. */
package org.logdiff.analysis.compare;
