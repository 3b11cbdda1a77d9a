/**
 * The records of the journal: their schemas, their bytes, and the one way to read and update them (ADR 97).
 *
 * <p>A schema is a Java record whose components have numbers:
 *
 * {@snippet :
 * @StoredRecord(7)
 * record Counter(@Field(1) long last) {}
 *
 * RecordJournal journal = RecordJournal.of(storage);
 * journal.update("number/nightly", Counter.class, old -> Optional.of(new Counter(old.map(Counter::last).orElse(0L) + 1)));
 * }
 *
 * <p>The fields are written as Protobuf writes them. A schema may grow by these rules:
 *
 * <ul>
 *   <li>A number is never changed and never used again. The constants of an enum are numbered by their order, so new
 *       ones go last.
 *   <li>A reader skips a field that it does not know. It refuses an unknown variant or constant.
 *   <li>A missing field is zero, false, empty or the first constant. So that value must mean "as before this field".
 * </ul>
 *
 * <p>Depends on the API alone.
 */
@NullMarked
package io.mobula.run.record;

import org.jspecify.annotations.NullMarked;
