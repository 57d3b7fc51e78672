// Package apidocs serves the landing page, the OpenAPI description and the API reference.
//
// The reference is rendered by Scalar, whose bundle is embedded; tools/scripts/update-scalar.sh
// reproduces it from npm. A Content-Security-Policy keeps the pages from contacting other hosts.
// All links are relative, so the pages work behind a proxy with a path prefix.
package apidocs
