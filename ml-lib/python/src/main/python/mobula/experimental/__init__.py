"""Tools that Ray keeps in a package of this name."""
