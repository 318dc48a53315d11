/**
 * The steps of a script. Each reads the present state first, and notes a change before it makes it.
 */
package org.logdiff.repair.step;
