package com.jitrace.app.goods.catalogue;

/** One version of a product's data. */
public record ProductDataVersion(int version, long writtenAt, ProductData sheet) {}
