/** What a cleaner has done or will do with one record, as data. */
package org.logdiff.analysis.diagnosis.cleaner.fate;
