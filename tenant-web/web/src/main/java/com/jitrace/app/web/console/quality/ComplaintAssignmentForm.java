package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.ComplaintAssignment;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The customer, owner and due date of a notice as typed. */
public final class ComplaintAssignmentForm {
    private String customer;
    private String owner;
    private String team;
    private String due;

    ComplaintAssignmentForm(ComplaintAssignment stored) {
        customer = stored.customer();
        owner = stored.ownerId();
        team = stored.team();
        due = stored.dueText();
    }

    public String getCustomer() {
        return customer;
    }

    public void setCustomer(@Nullable String customer) {
        this.customer = Objects.requireNonNullElse(customer, "");
    }

    public String getOwner() {
        return owner;
    }

    public void setOwner(@Nullable String owner) {
        this.owner = Objects.requireNonNullElse(owner, "");
    }

    public String getTeam() {
        return team;
    }

    public void setTeam(@Nullable String team) {
        this.team = Objects.requireNonNullElse(team, "");
    }

    public String getDue() {
        return due;
    }

    public void setDue(@Nullable String due) {
        this.due = Objects.requireNonNullElse(due, "");
    }
}
