/** How a broker loads its log dirs when it starts, replayed without writing anything. */
package org.logdiff.analysis.diagnosis.check.start;
