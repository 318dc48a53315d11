/**
 * What all steps share: the operator, the log, the state directory and the picture of the cluster.
 */
package org.logdiff.repair.run;
