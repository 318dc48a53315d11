/**
 * Many clusters: the plan, the work and the results, for any engine. See docs/reference/fleet.md.
 */
package org.logdiff.cli.fleet;
