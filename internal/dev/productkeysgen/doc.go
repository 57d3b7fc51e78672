// Command productkeysgen writes the table in which package productkeys looks up metadata keys.
package main
