// Package spelling parses cell values independently of their column: digits of any script,
// localized booleans and serial dates. Each input has at most one meaning.
package spelling
