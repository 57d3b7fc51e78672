// Package demo creates the sample shop of `scrip serve --demo` through the engine's public API.
package demo
