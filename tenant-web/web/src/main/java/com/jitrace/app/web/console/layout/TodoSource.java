package com.jitrace.app.web.console.layout;

import com.jitrace.app.organisation.account.SignedInUser;
import java.util.List;

/** Finds the open tasks of a user in one group of pages; the home page collects them from every bean of this type. */
public interface TodoSource {
    List<Todo> forPerson(SignedInUser who);
}
