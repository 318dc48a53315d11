/**
 * The program logdiff-repair, which is the only code that changes a cluster. It uses logdiff, and
 * logdiff cannot reach it.
 */
package org.logdiff.repair;
