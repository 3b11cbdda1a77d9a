/** Runs JUnit for {@code build/tools}, which uses only the JDK. Its class {@code TestJvm} is the other side. */
package io.mobula.runner;
