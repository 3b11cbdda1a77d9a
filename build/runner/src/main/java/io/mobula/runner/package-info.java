/** Runs JUnit and Error Prone for {@code build/tools}, which uses only the JDK. */
package io.mobula.runner;
