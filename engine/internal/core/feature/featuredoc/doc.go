// Featuredoc generates the changelog's list of features for each data format. It is not in
// internal/dev, which cannot import the table.
package main

//go:generate go run . -page ../../../../../CHANGELOG.md
