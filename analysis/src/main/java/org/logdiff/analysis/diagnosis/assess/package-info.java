/**
 * What the findings of a partition come to: the state of each replica, and where the cluster has
 * the partition. Every command's advice is planned from this, and from nothing else.
 */
package org.logdiff.analysis.diagnosis.assess;
