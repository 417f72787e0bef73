package com.jitrace.app.goods.serial;

/** The text of a serial, and its row in the sender's list. */
public record SerialRow(int row, String text) {}
