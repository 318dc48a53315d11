/** What a repair asks of a cluster, and how Admin answers. */
package org.logdiff.repair.cluster;
