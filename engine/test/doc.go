// Package test holds the tests that open a whole engine or an in-process cluster. File names start
// with their subject, and shared helpers with "harness". They form one package because each test
// binary takes seconds to link. Tests of a single component are next to it, in engine/internal.
package test
