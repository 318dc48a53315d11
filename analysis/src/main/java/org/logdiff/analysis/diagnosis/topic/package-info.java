/** Recognises by their records the topics in which a framework keeps its state. */
package org.logdiff.analysis.diagnosis.topic;
