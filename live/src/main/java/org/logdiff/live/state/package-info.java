/**
 * What runs on one cluster remember for each other, and what follows from it:
 * docs/reference/monitoring.md.
 */
package org.logdiff.live.state;
