/**
 * The command {@code fleet}, for many clusters and any engine (docs/reference/fleet.md). {@code
 * FleetPlan} divides the partitions into bundles, and each bundle is one {@code ClusterComparison}.
 */
package org.logdiff.cli.fleet;
