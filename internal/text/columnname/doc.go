// Package columnname interprets the name of a code's column or JSON field. Imports and the API's
// check of unknown fields share it, so that both reject the same restrictions.
package columnname
