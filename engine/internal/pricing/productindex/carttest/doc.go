// Package carttest holds the tests of package productindex that open an engine. Next to its internal
// tests, they would make the go command recompile every engine package that imports it.
package carttest
