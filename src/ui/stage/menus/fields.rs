//! A field for a whole number.

use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The field's properties.
#[derive(Properties, PartialEq)]
#[allow(missing_docs)]
pub struct NumberProps {
    /// The field, to read it with [`NumberField::read`].
    pub field: NodeRef,
    /// Its name.
    pub label: &'static str,
    pub unit: &'static str,
    /// The initial value; without one, the field may be left empty.
    #[prop_or_default]
    pub value: Option<u64>,
    /// The smallest.
    pub min: u64,
    /// The largest.
    pub max: u64,
}

/// A labelled field for a whole number.
#[component]
pub fn NumberField(props: &NumberProps) -> Html {
    html! {
        <label class="field">
            <span>{ props.label }</span>
            <span class="field__number">
                <input ref={props.field.clone()} type="number" required={props.value.is_some()} step="1"
                    value={props.value.map(|value| value.to_string())} min={props.min.to_string()} max={props.max.to_string()} />
                <span>{ props.unit }</span>
            </span>
        </label>
    }
}

impl NumberField {
    /// The number in the field; the form's own checks keep it within its bounds.
    pub fn read(field: &NodeRef) -> u64 {
        Self::written(field).unwrap_or_default()
    }

    /// The number in the field, or `None` if it is empty.
    pub fn written(field: &NodeRef) -> Option<u64> {
        let field = field.cast::<HtmlInputElement>()?;
        let number = field.value_as_number();
        number.is_finite().then_some(number as u64)
    }
}
