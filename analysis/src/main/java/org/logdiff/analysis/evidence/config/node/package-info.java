/** The settings of a properties file that concern the node itself, and no topic. */
package org.logdiff.analysis.evidence.config.node;
