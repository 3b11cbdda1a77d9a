/** The parts that CSV and JSON Lines share: opening text files, dividing them, and surveying them in tasks. */
@NullMarked
package io.mobula.data.text;

import org.jspecify.annotations.NullMarked;
