// Package test holds the tests of package campaigns that open an engine. Next to its internal
// tests, they would make the go command recompile every engine package that imports it.
package test
