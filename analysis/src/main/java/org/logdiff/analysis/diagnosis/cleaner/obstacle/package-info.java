/**
 * What keeps retention and the cleaner from freeing bytes. Every command that names an obstacle
 * takes it from here.
 */
package org.logdiff.analysis.diagnosis.cleaner.obstacle;
