/**
 * TLS for the runtime: reads certificates from PEM files, verifies them, and creates TLS engines. Creates only the certificate that follows from the cluster's token.
 *
 * <p>Depends only on the JDK. Uses only TLS 1.3. Never resumes a TLS session, so every connection is fully verified.
 *
 * <p>Concurrency: everything is immutable.
 *
 * <ol>
 *   <li>TLS-1 A node is trusted only if its certificate was issued by the cluster's CA and contains the node's name.
 *   <li>TLS-2 The side that opens a connection sends nothing before it has verified the node, so that the token never reaches another server.
 *   <li>TLS-3 If TLS is on, all TCP connections use it. Unix sockets do not; the permissions of their files protect them.
 * </ol>
 */
@NullMarked
package io.mobula.tls;

import org.jspecify.annotations.NullMarked;
